CREATE TABLE outbox (id bigserial PRIMARY KEY, order_id int UNIQUE NOT NULL,
                     created timestamptz NOT NULL DEFAULT clock_timestamp(),
                     sent boolean NOT NULL DEFAULT false);
CREATE TABLE relay (last_id bigint NOT NULL);
INSERT INTO relay VALUES (0);
