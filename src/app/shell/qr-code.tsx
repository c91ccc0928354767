import { generate } from 'lean-qr';
import { toSvg } from 'lean-qr/extras/svg';
import { useEffect, useRef } from 'react';

/** Renders `text` as a QR code. `label` is its accessible name. */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const svg = toSvg(generate(text), document, { on: 'black', off: 'white', padX: 3, padY: 3 });
    container.current?.replaceChildren(svg);
  }, [text]);
  return <div ref={container} className="class-code" role="img" aria-label={label} />;
}
