import { ToneIcon } from '../../shell/tone.tsx';
import type { InspectorRow } from './inspection.ts';

export function FactList({ facts }: { readonly facts: readonly InspectorRow[] }) {
  if (facts.length === 0) return null;
  return (
    <dl className="inspector-facts">
      {facts.map(({ id, label, value, tone = 'neutral' }) => (
        <div key={id} data-fact={id}>
          <dt>{label}</dt>
          <dd>
            <ToneIcon tone={tone} /> {value}
          </dd>
        </div>
      ))}
    </dl>
  );
}
