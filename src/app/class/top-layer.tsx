import { type ReactNode, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';

/**
 * Shows its content above everything else without taking the focus. A modal dialog makes the rest of the page
 * inert, so the content moves into the topmost one for as long as it is open.
 */
export function TopLayer(props: { readonly className: string; readonly children: ReactNode }) {
  const [layer] = useState(() => {
    const element = Object.assign(document.createElement('div'), { className: props.className });
    element.popover = 'manual';
    // Exempts the content from the focus traps and inert backgrounds of the consoles' menus and dialogs.
    element.dataset['reactAriaTopLayer'] = 'true';
    return element;
  });
  useLayoutEffect(() => {
    const place = () => {
      const host = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body;
      if (layer.parentElement === host) return;
      host.prepend(layer);
      layer.showPopover();
    };
    place();
    const observer = new MutationObserver(place);
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['open'] });
    return () => {
      observer.disconnect();
      layer.remove();
    };
  }, [layer]);
  return createPortal(props.children, layer);
}
