---- MODULE ShiViz ----
INSTANCE Toolbox

Host == UNSUPPORTED
Clock == UNSUPPORTED
====
