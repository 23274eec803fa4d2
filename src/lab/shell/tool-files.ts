// The files of a machine as just-bash's tools want them. Part of the rim: they wait for each answer.

import type { FileContent, IFileSystem } from 'just-bash';
import { bytesOfText, textOfBytes } from '../../model/bytes.ts';
import { absolute, FileNode, FileProblem, type FileTree, type Node } from './bash/files.ts';

type Encoding = Parameters<IFileSystem['writeFile']>[2];

/** What Node.js calls what libc says. */
const codes: ReadonlyMap<string, string> = new Map([
  ['No such file or directory', 'ENOENT: no such file or directory'],
  ['Is a directory', 'EISDIR: illegal operation on a directory'],
  ['Not a directory', 'ENOTDIR: not a directory'],
  ['File exists', 'EEXIST: file already exists'],
]);

export class ToolFiles implements IFileSystem {
  /** The files of the machine where a tool runs. */
  tree: FileTree;
  /** Where its output goes: bytes, which a result could not hold. */
  static readonly output = '/dev/lab-output';
  #printed: Uint8Array[] = [];

  constructor(tree: FileTree) {
    this.tree = tree;
  }

  /** What was printed since this was asked last. */
  takePrinted(): string {
    const text = this.#printed.map(textOfBytes).join('');
    this.#printed = [];
    return text;
  }

  #do<R>(what: string, path: string, act: () => R): R {
    try {
      return act();
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      throw new Error(`${codes.get(error.message) ?? `EINVAL: ${error.message}`}, ${what} '${path}'`);
    }
  }

  #node(what: string, path: string, follow = true): Node {
    return this.#do(what, path, () => {
      const node = this.tree.find(path, follow);
      if (node === undefined) throw new FileProblem('No such file or directory');
      return node;
    });
  }

  async readFile(path: string): Promise<string> {
    return this.#do('open', path, () => this.tree.read(path));
  }

  async readFileBuffer(path: string): Promise<Uint8Array> {
    return bytesOfText(await this.readFile(path));
  }

  async writeFile(path: string, content: FileContent, encoding?: Encoding): Promise<void> {
    if (path !== ToolFiles.output)
      this.#do('open', path, () => this.tree.write(path, textOf(content, encoding)));
    else this.#printed = [bytesOf(content, encoding)];
  }

  async appendFile(path: string, content: FileContent, encoding?: Encoding): Promise<void> {
    if (path === ToolFiles.output) this.#printed.push(bytesOf(content, encoding));
    else {
      this.#do('open', path, () => {
        this.tree.demand(path).text += textOf(content, encoding);
      });
    }
  }

  async exists(path: string): Promise<boolean> {
    return path === ToolFiles.output || this.tree.find(path) !== undefined;
  }

  async stat(path: string) {
    return described(path === ToolFiles.output ? new FileNode('', 0o666, 0) : this.#node('stat', path));
  }

  async lstat(path: string) {
    return described(this.#node('lstat', path, false));
  }

  async mkdir(path: string, { recursive = false } = {}): Promise<void> {
    this.#do('mkdir', path, () => this.tree.makeFolder(path, recursive));
  }

  async readdir(path: string): Promise<string[]> {
    return this.#do('scandir', path, () => [...this.tree.list(path)]);
  }

  async rm(path: string, { recursive = false, force = false } = {}): Promise<void> {
    const node = this.tree.find(path, false);
    if (node === undefined && force) return;
    this.#node('rm', path, false);
    if (node?.kind === 'folder' && node.entries.size > 0 && !recursive) {
      throw new Error(`ENOTEMPTY: directory not empty, rm '${path}'`);
    }
    this.tree.remove(path);
  }

  async cp(from: string, to: string, { recursive = false } = {}): Promise<void> {
    const node = this.#node('cp', from);
    if (node.kind === 'folder' && !recursive) throw new Error(`EISDIR: is a directory, cp '${from}'`);
    this.#do('cp', to, () => this.tree.put(to, this.tree.copyOf(node)));
  }

  async mv(from: string, to: string): Promise<void> {
    const node = this.#node('mv', from, false);
    this.#do('mv', to, () => this.tree.put(to, node));
    this.tree.remove(from);
  }

  resolvePath(base: string, path: string): string {
    return absolute(path, base);
  }

  getAllPaths(): string[] {
    const paths: string[] = [];
    const visit = (node: Node, path: string): void => {
      if (path !== '') paths.push(path);
      if (node.kind === 'folder') for (const [name, entry] of node.entries) visit(entry, `${path}/${name}`);
    };
    visit(this.tree.root, '');
    return paths;
  }

  async chmod(path: string, mode: number): Promise<void> {
    const node = this.#node('chmod', path);
    if (node.kind !== 'link') node.mode = mode;
  }

  async symlink(target: string, path: string): Promise<void> {
    this.#do('symlink', path, () => this.tree.link(target, path));
  }

  async link(from: string, to: string): Promise<void> {
    const node = this.#node('link', from);
    this.#do('link', to, () => this.tree.put(to, node));
  }

  async readlink(path: string): Promise<string> {
    const node = this.#node('readlink', path, false);
    if (node.kind !== 'link') throw new Error(`EINVAL: invalid argument, readlink '${path}'`);
    return node.target;
  }

  async realpath(path: string): Promise<string> {
    this.#node('realpath', path);
    return this.tree.real(path) ?? path;
  }

  async utimes(path: string, _accessed: Date, changed: Date): Promise<void> {
    this.#node('utimes', path).time = changed.getTime() * 1_000;
  }
}

function described(node: Node) {
  return {
    isFile: node.kind === 'file',
    isDirectory: node.kind === 'folder',
    isSymbolicLink: node.kind === 'link',
    mode: node.mode,
    size:
      node.kind === 'file'
        ? bytesOfText(node.text).length
        : node.kind === 'folder'
          ? 4_096
          : node.target.length,
    mtime: new Date(node.time / 1_000),
  };
}

function bytesOf(content: FileContent, encoding: Encoding): Uint8Array {
  if (typeof content !== 'string') return content;
  const name = typeof encoding === 'string' ? encoding : encoding?.encoding;
  if (name !== 'binary' && name !== 'latin1') return bytesOfText(content);
  return Uint8Array.from(content, (character) => character.charCodeAt(0));
}

function textOf(content: FileContent, encoding: Encoding): string {
  return textOfBytes(bytesOf(content, encoding));
}
