// Exports the diagram as an image: its elements and styles inside an SVG, which browsers can display.

export interface SvgFile {
  readonly text: string;
  readonly width: number;
  readonly height: number;
}

/**
 * Undefined if there is no diagram yet.
 * @param caption is written above the diagram
 */
export function pictureSvg(caption?: string): SvgFile | undefined {
  const stage = document.getElementById('stage');
  if (stage === null) return undefined;
  const { width } = stage.getBoundingClientRect();
  const heading = caption === undefined ? undefined : headingOf(caption, width);
  const height = stage.scrollHeight + 16 + (heading?.height ?? 0);
  const copy = document.createElement('div');
  copy.dataset.theme = document.documentElement.dataset.theme ?? 'light';
  // Some styles depend on the classes of the diagram's ancestors.
  copy.className = `as-file ${document.querySelector('#page > div')?.className ?? ''}`;
  const inner = document.importNode(stage, true);
  // A scene is centred in the stage's height.
  inner.style.minHeight = `${stage.offsetHeight}px`;
  keepPaint(stage, inner);
  const hatches = document.querySelector('.hatches')?.cloneNode(true);
  copy.append(...[hatches, heading?.element].filter((each) => each !== undefined), inner);
  copy.style.display = 'block';
  copy.style.minHeight = '0';
  copy.style.width = `${width}px`;
  copy.style.height = `${height}px`;
  // In the file, this element takes the place of `:root`.
  const styles = [...document.styleSheets]
    .flatMap((sheet) => rulesNow(sheet.cssRules))
    .filter((rule) => !rule.includes('xterm'))
    .join('\n')
    .replaceAll(':root', '.as-file');
  const body = new XMLSerializer().serializeToString(copy);
  const text = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"><style>${escaped(styles)}\n.as-file { background: var(--ground); color: var(--ink); font: 400 13px/1.4 var(--sans); }</style><foreignObject width="100%" height="100%">${body}</foreignObject></svg>`;
  return { text, width, height };
}

function headingOf(text: string, width: number): { readonly element: HTMLElement; readonly height: number } {
  const element = document.createElement('p');
  element.className = 'file-caption';
  element.textContent = text;
  element.style.width = `${width}px`;
  // Only an element in the document has a height.
  document.body.append(element);
  const height = element.offsetHeight;
  element.remove();
  return { element, height };
}

/** The rules that apply to this window. The file may be opened in a window of another size. */
function rulesNow(rules: CSSRuleList): string[] {
  return [...rules].flatMap((rule) => {
    if (!(rule instanceof CSSMediaRule)) return [rule.cssText];
    return matchMedia(rule.conditionText).matches ? rulesNow(rule.cssRules) : [];
  });
}

/** A cloned canvas is empty, so it is replaced by an image. */
function keepPaint(from: HTMLElement, copy: HTMLElement): void {
  const painted = [...from.querySelectorAll('canvas')];
  for (const [i, canvas] of [...copy.querySelectorAll('canvas')].entries()) {
    const image = document.createElement('img');
    image.src = painted[i]?.toDataURL() ?? '';
    image.width = 80;
    image.height = 80;
    canvas.replaceWith(image);
  }
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}

/** The diagram as a PNG, at twice the screen's resolution. */
export async function toPng({ text, width, height }: SvgFile): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = width * 2;
  canvas.height = height * 2;
  const context = canvas.getContext('2d');
  context?.scale(2, 2);
  context?.drawImage(image, 0, 0);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no PNG')) : resolve(blob)), 'image/png');
  });
}
