CREATE TABLE counter (n INT);
INSERT INTO counter VALUES (0);
