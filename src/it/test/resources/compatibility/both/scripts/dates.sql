-- Dates in SQLite's modifiers and formats.
CREATE TABLE t(d, e);
INSERT INTO t VALUES(date('2024-01-31','+1 month'), date('2024-02-29','start of month','+1 month','-1 day')),
 (datetime(1700000000,'unixepoch'), datetime(1700000000.5,'unixepoch','subsec')), (julianday('2000-01-01'), unixepoch('2000-01-01')),
 (strftime('%d.%m.%Y %H:%M:%f %j %w %W %s %J %%', '2024-12-31 23:59:59.999'), strftime('%e %F %I %k %l %p %P %R %T %u %G-%V', '2024-12-31 13:05:09')),
 (date('2024-05-05','weekday 0'), time('12:00','+90 minutes')), (date('not a date'), date(NULL)), (timediff('2024-03-01','2024-01-31'), date('2024-12-30','-1 year','start of year')),
 (datetime('2024-05-01T10:00:00Z'), datetime('2024-05-01 10:00:00+02:00')), (date(2460000.5), datetime('2024-02-30'));
