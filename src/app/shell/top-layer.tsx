import { type ReactNode, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';

const HEIGHT_PROPERTY = '--banner-height';

/**
 * Shows a bar above everything else without taking the focus. The page and its dialogs make room for it with
 * `--banner-height`. A modal dialog makes the rest of the page inert, so the bar moves into the topmost one.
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
    const { style } = document.documentElement;
    const resizes = new ResizeObserver(() => style.setProperty(HEIGHT_PROPERTY, `${layer.offsetHeight}px`));
    resizes.observe(layer);
    return () => {
      resizes.disconnect();
      style.removeProperty(HEIGHT_PROPERTY);
      observer.disconnect();
      layer.remove();
    };
  }, [layer]);
  return createPortal(props.children, layer);
}
