// Formats virtual times.

export const second = 1_000_000;

/** `00:26`, `00:26.4`, `00:43.020`, `1:02:03`. */
export function moment(microseconds: number, digits = 0): string {
  const unit = 10 ** (6 - digits);
  const whole = Math.floor(microseconds / unit);
  const perSecond = 10 ** digits;
  const seconds = Math.floor(whole / perSecond);
  const fraction = digits === 0 ? '' : `.${String(whole % perSecond).padStart(digits, '0')}`;
  const two = (n: number) => String(n).padStart(2, '0');
  const rest = `${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}${fraction}`;
  return seconds < 3600 ? rest : `${Math.floor(seconds / 3600)}:${rest}`;
}

/** The number of decimals needed to see time move at a speed. */
export function digitsAt(speed: number): number {
  return speed > 0 && speed < 0.5 ? 3 : speed <= 5 ? 1 : 0;
}
