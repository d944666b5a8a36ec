-- Run once: psql -h pg.cedar.example.com -U postgres -f setup.sql
\set ON_ERROR_STOP on
CREATE ROLE lnd_east LOGIN PASSWORD 'fake-lnd_east-password';
CREATE ROLE lnd_west LOGIN PASSWORD 'fake-lnd_west-password';
CREATE DATABASE lnd;
\connect lnd
\ir fence.sql
SELECT lnd_fence.add_node('lnd_east');
SELECT lnd_fence.add_node('lnd_west');
