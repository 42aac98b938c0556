-- A file that begins with a byte order mark, as Windows editors save it.
CREATE TABLE t(a);
INSERT INTO t VALUES('﻿a');
