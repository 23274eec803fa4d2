// `npm run regenerate -- forms` updates the constant in this file.

/**
 * A hash of the schema of the volatile (in-memory) state of the simulated machines. When a session that was
 * saved with an incompatible schema is loaded, their programs are restarted (docs/dev/determinism.md).
 */
export const memoryForm = '732a16666aca';
