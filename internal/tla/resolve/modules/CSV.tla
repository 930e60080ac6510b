---- MODULE CSV ----
CSVWrite(format, values, path) == NATIVE
CSVWriteRecord(r, separator, header, path) == NATIVE
CSVRead(fields, separator, path) == NATIVE
CSVRecords(path) == NATIVE
====
