-- Run once: psql -h pg.onyx.example.com -U postgres -f setup.sql
\set ON_ERROR_STOP on
CREATE ROLE ln1 LOGIN PASSWORD 'fake-ln1-password';
CREATE ROLE ln2 LOGIN PASSWORD 'fake-ln2-password';
CREATE DATABASE lnd;
\connect lnd
\ir fence.sql
SELECT lnd_fence.add_node('ln1');
SELECT lnd_fence.add_node('ln2');
