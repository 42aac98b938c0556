-- Comments with everything that could end a statement or begin a text: ; ' " ( /* ` [
/* a; block
   comment that isn't SQL; */ CREATE TABLE c(a, /* the ; first */ b -- the second; don't forget
);
-- INSERT INTO c VALUES('not', 'run');
INSERT INTO c VALUES('--', '/*'); -- one
INSERT INTO c VALUES('*/', ';') -- two; '
; /* three */ INSERT INTO c VALUES(1 /* ; */, 2);;

--
/**/
INSERT INTO c VALUES('last', '') -- without its end
; -- and a comment at the very end
