create table orders (id integer primary key, item text not null);
create table outbox (id integer primary key, item text not null);
