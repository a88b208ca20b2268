CREATE TABLE refunds (job int NOT NULL);
CREATE TABLE jobs (id int PRIMARY KEY, done boolean NOT NULL DEFAULT FALSE, token char(32) UNIQUE,
                   leased_until datetime NOT NULL DEFAULT '2000-01-01');
