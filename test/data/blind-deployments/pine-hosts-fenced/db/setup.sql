-- Run once: psql -h pg.pine.example.com -U postgres -f setup.sql
\set ON_ERROR_STOP on
CREATE ROLE lnd_ash LOGIN PASSWORD 'fake-lnd_ash-password';
CREATE ROLE lnd_oak LOGIN PASSWORD 'fake-lnd_oak-password';
CREATE ROLE lnd_yew LOGIN PASSWORD 'fake-lnd_yew-password';
CREATE DATABASE lnd;
\connect lnd
\ir fence.sql
SELECT lnd_fence.add_node('lnd_ash');
SELECT lnd_fence.add_node('lnd_oak');
SELECT lnd_fence.add_node('lnd_yew');
