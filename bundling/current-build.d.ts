export function isBuildCurrent(root: string): boolean;
