// A click in the lesson panel often puts another button under the pointer, which a double click must not press.

/** Use it in the capture phase. */
export function dropSecondClick(event: MouseEvent): void {
  // Let both taps through, because two quick taps on a touch screen are deliberate.
  const isTap = event instanceof PointerEvent && event.pointerType === 'touch';
  if (event.detail > 1 && !isTap) event.stopPropagation();
}
