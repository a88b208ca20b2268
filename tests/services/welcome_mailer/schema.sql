CREATE TABLE welcomed (id int PRIMARY KEY);
