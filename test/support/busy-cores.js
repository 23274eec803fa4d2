// A sweep that takes long starts a process for each further core. In a test run, other tests are using those cores,
// and the process would only repeat the warm-up. `--processes` still starts processes.

import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

os.availableParallelism = () => 1;
syncBuiltinESMExports();
