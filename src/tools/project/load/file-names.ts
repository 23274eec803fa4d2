// The kinds of files that the loader reads, by their paths. The page imports this, so it imports nothing.

export const yamlPath = /\.ya?ml$/i;
/** A script may also have no extension. */
export const scriptPath = /\.(?:sh|bash|zsh)$|(?:^|\/)[^./]+$/i;
export const makefilePath = /(?:^|\/)(?:GNU)?makefile$/i;
export const documentPath = /\.(?:md|markdown|adoc|rst)$|(?:^|\/)readme(?:\.txt)?$/i;

/** Variables, parts of Makefiles, Dockerfiles, and the settings of proxies. */
const otherPath =
  /(?:^|[/._-])env(?:rc)?(?:[._-][^/]*)?$|\.(?:mk|toml|conf|cfg|template|vcl|caddy)$|(?:docker|container|caddy)file[^/]*$/i;

/** Folders of other people's code, of build results and of tools. */
export const skippedFolder =
  /^\.(?!docker|deploy|swarm|git(?:hub|ea)$|forgejo$)|^(?:node_modules|vendor|venv|__pycache__|target|dist)$/;

/** @param path below the folder of a project, with `/` */
export function mayBeRead(path: string): boolean {
  const folders = path.split('/').slice(0, -1);
  if (folders.some((name) => skippedFolder.test(name))) return false;
  return [yamlPath, scriptPath, documentPath, otherPath].some((pattern) => pattern.test(path));
}
