import type { SandboxTemplateId } from '../platform/routes/sandbox-ids.ts';
import { listDevices, type SandboxTemplate, sandboxTemplates } from './templates/catalog.ts';

const WIDTH = 280;
const HEIGHT = 120;
const NODE_TOP = 44;
const NODE_HEIGHT = 38;
const SITE_GAP = 36;

/** Returns the centers of `count` items that are `step` apart in the middle of the picture. */
const spread = (count: number, step: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => WIDTH / 2 + (index - (count - 1) / 2) * step);

/** A decorative diagram of a template's network, nodes, virtual servers and storage. */
export function TemplatePicture({ id }: { readonly id: SandboxTemplateId }) {
  const template = sandboxTemplates[id];
  return (
    <svg className="sandbox-picture" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {template.hasShelf ? <EmptyRacks /> : <Cluster template={template} />}
    </svg>
  );
}

function Cluster({ template }: { readonly template: SandboxTemplate }) {
  const nodes = listDevices(template, 'NODE');
  const frontEnds = spread(listDevices(template, 'WEB').length, 52);
  const step = Math.min(64, (WIDTH - 16) / nodes.length);
  const width = step * 0.8;
  const offsetOf = (node: string) =>
    template.isMultiSite ? (template.racks[0]?.includes(node) ? -SITE_GAP : SITE_GAP) / 2 : 0;
  const centers = spread(nodes.length, step).map((x, index) => x + offsetOf(nodes[index] ?? ''));
  const [left = 0, right = 0] = [centers[0], centers.at(-1)];
  const siteBorder = right - (step + SITE_GAP) / 2;
  return (
    <>
      <path data-part="network" d={`M16 30H${WIDTH - 16}${centers.map((x) => `M${x} 30v14`).join('')}`} />
      <path data-part="storage" d={`M${left} 92H${right}${centers.map((x) => `M${x} 82v10`).join('')}`} />
      <path data-part="storage" d={`M${WIDTH / 2} 92v8`} />
      <rect data-part="array" x={WIDTH / 2 - 24} y={100} width={48} height={13} rx={3} />
      {template.isMultiSite && <path data-part="border" d={`M${siteBorder} 8V${HEIGHT - 8}`} />}
      {frontEnds.map((x) => (
        <g key={x}>
          <path data-part="network" d={`M${x} 22v8`} />
          <rect data-part="front-end" x={x - 18} y={7} width={36} height={15} rx={3} />
        </g>
      ))}
      {centers.map((x, index) => (
        <g key={x} transform={`translate(${x - width / 2} ${NODE_TOP})`}>
          <rect data-part="node" width={width} height={NODE_HEIGHT} rx={4} />
          {template.evsOwners.includes(nodes[index] ?? '') && (
            <rect data-part="evs" x={5} y={12} width={width - 10} height={14} rx={3} />
          )}
        </g>
      ))}
    </>
  );
}

function EmptyRacks() {
  return spread(2, 84).map((x) => (
    <g key={x} transform={`translate(${x - 32} 10)`}>
      <rect data-part="node" width={64} height={100} rx={4} />
      <path data-part="border" d="M8 20h48M8 40h48M8 60h48M8 80h48" />
    </g>
  ));
}
