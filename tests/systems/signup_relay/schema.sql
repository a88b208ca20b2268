CREATE TABLE accounts (id int PRIMARY KEY, announced boolean NOT NULL DEFAULT false);
CREATE FUNCTION notify_relay() RETURNS trigger LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify('accounts', NEW.id::text); RETURN NULL; END $$;
CREATE TRIGGER inserted AFTER INSERT ON accounts FOR EACH ROW EXECUTE FUNCTION notify_relay();
