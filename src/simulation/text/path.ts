// File paths.

/** The absolute path, without `.` and `..`. */
export function absolute(path: string, cwd: string): string {
  if (path.startsWith('/') && !/\/[./]|.\/$/s.test(path)) return path;
  const parts: string[] = [];
  for (const part of `${path.startsWith('/') ? '' : cwd}/${path}`.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

export function baseName(path: string): string {
  return /([^/]+)\/*$/.exec(path)?.[1] ?? path.slice(0, 1);
}
