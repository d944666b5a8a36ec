#!/usr/bin/env bash
# Succeeds only if a dump has the same channel states and the same wallet as lnd's database has now. Restoring any
# other dump can lose funds. Stop every node, and run this as a superuser of Postgres:
#
#   check-dump.sh DATABASE < DUMP
#
# DUMP is from pg_dump --format=custom. The script restores it into a temporary database, and changes nothing else.
# It knows where lnd 0.20 to 0.22 keep that data.
set -u -o pipefail

fail() { echo "check-dump: $*" >&2; exit 1; }

# hash_state DATABASE
hash_state() {
  psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 --dbname="$1" << 'SQL' | sha256sum
CREATE TEMP VIEW roots AS
SELECT * FROM public.channeldb_kv WHERE parent_id IS NULL AND key IN ('open-chan-bucket', 'closed-chan-bucket');
CREATE TEMP VIEW wallet AS
SELECT oid::regclass AS name FROM pg_class
WHERE relkind = 'r' AND (oid = to_regclass('public.walletdb_kv') OR relnamespace = to_regnamespace('btcwallet'));

-- Two databases that both lack the data would be equal too.
DO $$ BEGIN
  IF (SELECT count(*) FROM roots) <> 2 OR NOT EXISTS (SELECT FROM wallet WHERE pg_relation_size(name) > 0) THEN
    RAISE 'lnd''s channels or its wallet are not where this script expects them';
  END IF;
END $$;

COPY (
  WITH RECURSIVE tree AS (TABLE roots UNION ALL SELECT child.* FROM public.channeldb_kv AS child JOIN tree ON child.parent_id = tree.id)
  SELECT * FROM tree ORDER BY id
) TO STDOUT;
SELECT format('COPY (SELECT %L, entry::text COLLATE "C" FROM %1$s AS entry ORDER BY 2) TO STDOUT', name)
FROM wallet ORDER BY name::text COLLATE "C" \gexec
SQL
}

[[ $# == 1 && ! -t 0 ]] || { echo "Usage: check-dump.sh DATABASE < DUMP" >&2; exit 2; }
database=$1 copy=check_dump_$$
createdb --template=template0 "$copy" || fail "cannot create a temporary database. Run this as a superuser."
trap 'dropdb --force "$copy"' EXIT
pg_restore --no-owner --no-privileges --exit-on-error --dbname="$copy" || fail "the dump cannot be read. Do not restore it."
dumped=$(hash_state "$copy") || fail "the dump cannot be compared. Do not restore it."
current=$(hash_state "$database") || fail "the database $database cannot be compared. Do not restore the dump."
[[ $dumped == "$current" ]] || fail "lnd has changed its channels or its wallet since the dump. Do not restore it."
echo "check-dump: the dump has the current channel states and wallet" >&2
