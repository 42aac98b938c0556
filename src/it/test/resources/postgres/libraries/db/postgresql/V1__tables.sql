CREATE TABLE done(id bigserial PRIMARY KEY, library text NOT NULL, tags text[], at timestamptz, day date);

CREATE TABLE shedlock(
  name varchar(64) PRIMARY KEY,
  lock_until timestamp NOT NULL,
  locked_at timestamp NOT NULL,
  locked_by varchar(255) NOT NULL);

CREATE TABLE scheduled_tasks(
  task_name text NOT NULL,
  task_instance text NOT NULL,
  task_data bytea,
  execution_time timestamp with time zone NOT NULL,
  picked boolean NOT NULL,
  picked_by text,
  last_success timestamp with time zone,
  last_failure timestamp with time zone,
  consecutive_failures int,
  last_heartbeat timestamp with time zone,
  version bigint NOT NULL,
  priority smallint,
  PRIMARY KEY (task_name, task_instance));

CREATE SEQUENCE contract_seq START WITH 1 INCREMENT BY 50;
CREATE SEQUENCE revinfo_seq START WITH 1 INCREMENT BY 50;
CREATE TABLE contract(id bigint PRIMARY KEY, state varchar(255));
CREATE TABLE revinfo(rev integer NOT NULL, revtstmp bigint, PRIMARY KEY (rev));
CREATE TABLE contract_aud(
  id bigint NOT NULL,
  rev integer NOT NULL REFERENCES revinfo,
  revtype smallint,
  state varchar(255),
  PRIMARY KEY (rev, id));
