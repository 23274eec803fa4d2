import manifest from '../../../package.json' with { type: 'json' };

/** The version of swarmlab. */
export const release: string = manifest.version;
