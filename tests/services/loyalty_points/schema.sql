CREATE TABLE totals (member text PRIMARY KEY, points int NOT NULL, last_offset bigint NOT NULL);
