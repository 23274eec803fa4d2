// Keeps the keyboard's place when a command removes the element that has the focus.

/** The focus goes to the same machine's new card, or else to the stage. */
export function keepFocus(): void {
  let focused: Element | undefined;
  addEventListener('focusin', ({ target }) => {
    if (target instanceof Element) focused = target;
  });
  const restore = (): void => {
    if (focused?.isConnected !== false || document.activeElement !== document.body) return;
    const machine = CSS.escape(focused.closest('[data-machine]')?.getAttribute('data-machine') ?? '');
    const button = document.querySelector<HTMLElement>(`[data-machine="${machine}"] button`);
    (button ?? document.getElementById('stage'))?.focus({ preventScroll: true });
  };
  new MutationObserver(restore).observe(document.body, { childList: true, subtree: true });
}
