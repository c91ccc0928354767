import { useLayoutEffect, useRef } from 'react';

/** Shows a part's rear view. The SVG goes in a shadow root because all drawings use the same element IDs. */
export function PartPicture({ svg }: { readonly svg: string }) {
  const host = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const { current } = host;
    if (current === null) return;
    const drawn = new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement;
    for (const [name, value] of Object.entries({
      width: '100%',
      height: '100%',
      preserveAspectRatio: 'xMinYMid',
    }))
      drawn.setAttribute(name, value);
    (current.shadowRoot ?? current.attachShadow({ mode: 'open' })).replaceChildren(drawn);
  }, [svg]);
  return <span ref={host} className="parts-picture" aria-hidden="true" />;
}
