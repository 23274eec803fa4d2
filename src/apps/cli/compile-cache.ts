// Lets Node.js keep the compiled code of the modules that a command loads later. Node.js 20 has no such cache.

import Module from 'node:module';

export function enableCompileCache(): void {
  if ('enableCompileCache' in Module && typeof Module.enableCompileCache === 'function')
    Module.enableCompileCache();
}
