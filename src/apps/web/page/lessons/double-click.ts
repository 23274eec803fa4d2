// A click in the lesson panel often puts another button under the pointer, which a double click must not press.

/** Use it in the capture phase. */
export function dropSecondClick(event: MouseEvent): void {
  // Two quick taps are meant as two.
  const isTap = event instanceof PointerEvent && event.pointerType === 'touch';
  if (event.detail > 1 && !isTap) event.stopPropagation();
}
