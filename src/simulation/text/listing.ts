// The columns of `ls -l`.

/** Like `drwxr-xr-x`. */
export function modeText({
  kind,
  mode,
}: {
  readonly kind: 'file' | 'folder' | 'link';
  readonly mode: number;
}): string {
  const rights = [...'rwxrwxrwx'].map((letter, i) => ((mode >> (8 - i)) & 1 ? letter : '-')).join('');
  return `${kind === 'folder' ? 'd' : kind === 'link' ? 'l' : '-'}${rights}`;
}

/** A size as the option `-h` prints it: `4.0K`, `12M`. */
export function humanSize(size: number): string {
  const power = [1_024 ** 3, 1_024 ** 2, 1_024].findIndex((unit) => size >= unit);
  if (power < 0) return String(size);
  const value = size / 1_024 ** (3 - power);
  return `${value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${'GMK'.charAt(power)}`;
}
