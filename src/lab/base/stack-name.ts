// The name under which the playground deploys and checks a stack file.

/** The name of the stack that a file is deployed as: `My Shop.yml` gives `my-shop`. */
export function stackName(name: string): string {
  const stem = name.replace(/\.[^.]*$/, '').toLowerCase();
  return stem.match(/[a-z0-9]+/g)?.join('-') ?? 'stack';
}
