# Puts the stores of `./quorate bench headline` and `bench commands` on the path. The script `quorate` sources this file.
#
# micromamba fetches them from conda-forge, once. Without it, the path stays as it is, and the benchmark names what is
# missing. Redis comes last, and so first on the path, because Valkey has a redis-server, too.
for package in etcd=3.4.16 kvrocks=2.14.0 valkey-server=9.1.0 redis-server=8.8.0; do
    folder=${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/quorate/${package%=*}-${package#*=}
    program=$folder/bin/${package%=*}
    if [ ! -x "$program" ] && command -v micromamba >/dev/null; then
        say "quorate: installing $package into $folder ..."
        rm -rf "$folder"
        micromamba create -y -q -p "$folder" --override-channels -c conda-forge "$package" </dev/null >&2 ||
            say "quorate: micromamba could not install $package; looking for it on the path"
    fi
    if [ -x "$program" ]; then PATH=$folder/bin:$PATH; fi
done
