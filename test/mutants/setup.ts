// Disables shrinking: it is enough that a property fails, and shrinking would dominate the run time.

import fc from 'fast-check';

fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true });
