-- Run once: psql -h pg.harbor.example.com -U postgres -f setup.sql
\set ON_ERROR_STOP on
CREATE ROLE lnd_0 LOGIN PASSWORD 'fake-lnd_0-password';
CREATE ROLE lnd_1 LOGIN PASSWORD 'fake-lnd_1-password';
CREATE ROLE lnd_2 LOGIN PASSWORD 'fake-lnd_2-password';
CREATE DATABASE lnd;
\connect lnd
\ir fence.sql
SELECT lnd_fence.add_node('lnd_0');
SELECT lnd_fence.add_node('lnd_1');
SELECT lnd_fence.add_node('lnd_2');
