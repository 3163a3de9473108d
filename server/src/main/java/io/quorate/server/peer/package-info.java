/// The network between the nodes of a cluster: connections, and frames that are each delivered or dropped.
///
/// Begin at [PeerBridge], the entrance for the shard's thread, and behind it [PeerNetwork]. A long turn of the
/// shard does not delay heartbeats: they leave by the thread of the connections, or by [BeatConnections]. A
/// [PeerConnection] is one socket with its handshake, [KnownPeers] decides which nodes may connect and assigns
/// connections to nodes, [Dialling] decides which nodes to dial and when, [PeerAdmission] has the rules by which
/// nodes refuse each other, [FrameReader] and [FrameQueue] decode and encode frames. Users implement
/// [PeerListener]; they learn about other nodes from the [io.quorate.core.control.bootstrap.Introduction] that each
/// node
/// sends.
///
/// The bytes of a connection, in each direction. The end that dialled sends first, and the other end replies:
///
/// ```
/// connection:     | preamble | frame | frame | ...
/// preamble:       | "QUORATE" | 0 u8 | oldest version u16 | newest version u16 |
/// frame:          | crc32c u32 | length u32 | kind u8 | body |      the checksum covers all that follows it
///
/// kind            | body
/// 1 hello         | instance u64 | nonce u8 * 32 | has password u8 | introduction | use u8 | has secret u8 |
/// 2 proof         | HMAC-SHA256(secret, prover u8, sha256(dialler's hello), sha256(acceptor's hello)) * 0 to 2 |
/// 3 refused       | reason text | text |                            the last frame of its end
/// 4 beat          | nothing
/// 5 introduction  | introduction |                                  because it has changed
/// 6 frame         | shard number | messages of core.node |          only from the dialling end
/// 10 ticket       | key u8 * 32 |                                   to a member; answered by kind 11 once stored
/// ```
///
///     dialler                                acceptor
///        | preamble, hello ------------------>  |  refuses by version, TLS, password, cluster, name, identity
///        |  <------------------ preamble, hello |
///        | proof ---------------------------->  |  refuses by password, name, identity
///        |  <---------------------------- proof |
///        | frames, beats -------------------->  |
///        |  <------------------- beats          |
///
/// The preamble and the frames of kind 3 stay the same in all versions, so that any two nodes can tell each other
/// what is wrong. On a connection that is up, unknown kinds are skipped, and so are unknown fields at the end of a
/// message.
///
/// All these bytes may run inside mutual TLS: [PeerTls] says when, [Encryption] how, and [NodeCertificate] tells a
/// node's certificate from a client's. [PeerSecrets] has the secrets behind the proofs, and
/// [PeerGate] says what else a proof may contain, and which proof is enough for a member and for a new node.
///
/// May use `config`, `core`, `guard`, `log`, `net`, `storage` and `tls`. Used by the node.
///
/// Holds: everything behind the bridge runs on the event loop of
/// the connections, and nothing blocks; the frames of one process arrive in order, but for heartbeats, and none
/// twice; only the newest process of a node counts; the frames that wait for a peer, the number of strangers, and
/// every length are bounded; no secret leaves the process in clear, and without the right one only a handshake is
/// read; a password gives no more rights here than at a login.
/// Only `tls-peers=require` protects against those who read or change bytes on the way.
@NullMarked
package io.quorate.server.peer;

import org.jspecify.annotations.NullMarked;
