<?php
// The sessions of phpredis with their locks: several processes count in one session. See work.mjs.

const WRITERS = 3;
const SESSION = 'visitor';

$port = $argv[1];
ini_set('session.save_handler', 'redis');
ini_set('session.save_path', "tcp://127.0.0.1:$port?database=3");
ini_set('session.use_cookies', '0');
ini_set('session.cache_limiter', '');
ini_set('redis.session.locking_enabled', '1');
ini_set('redis.session.lock_expire', '10');
ini_set('redis.session.lock_retries', '-1');
ini_set('redis.session.lock_wait_time', '10000');

// Output on standard output would end the sessions; so all of it goes to standard error.
function say(string $line): void
{
    fwrite(STDERR, "$line\n");
}

// One visit; answers their number, or null if it is unknown whether this one was counted.
function visit(bool $isCounted): ?int
{
    try {
        session_id(SESSION);
        if (!@session_start()) return null;
        $_SESSION['visits'] = ($_SESSION['visits'] ?? 0) + ($isCounted ? 1 : 0);
        $visits = $_SESSION['visits'];
        return @session_write_close() ? $visits : null;
    } catch (RedisException $broken) {
        say($broken->getMessage());
        return null;
    }
}

// Counts until the other end of the pipe is closed. Answers how many visits were counted, and how many perhaps.
function count_visits($pipe): void
{
    $counted = $unknown = 0;
    stream_set_blocking($pipe, false);
    while (fread($pipe, 1) === '' && !feof($pipe)) {
        $visits = visit(true);
        if ($visits === null) {
            $unknown++;
            usleep(100_000); // leaves the processor to the node that starts again
        }
        else $counted++;
        if ($visits !== null && $visits % 10 === 0) say("$visits done");
        if (file_exists((string) getenv('REST_FILE'))) usleep(250_000);
    }
    stream_set_blocking($pipe, true);
    fwrite($pipe, "$counted $unknown\n");
    exit(0);
}

$pipes = [];
for ($i = 0; $i < WRITERS; $i++) {
    [$mine, $its] = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
    if (pcntl_fork() === 0) {
        foreach ([...$pipes, $mine] as $other) fclose($other);
        count_visits($its);
    }
    fclose($its);
    $pipes[] = $mine;
}
stream_get_contents(STDIN);
$counted = $unknown = 0;
foreach ($pipes as $pipe) {
    stream_socket_shutdown($pipe, STREAM_SHUT_WR);
    [$its, $lost] = explode(' ', trim(fgets($pipe)));
    $counted += (int) $its;
    $unknown += (int) $lost;
}
do $visits = visit(false);
while ($visits === null);
if ($visits < $counted || $visits > $counted + $unknown) {
    say("$counted visits were counted and perhaps $unknown more, but the session says $visits");
    exit(1);
}
say("end: $visits done, 0 lost, 0 again, $unknown errors");
