/**
 * Tracks connected components. Each is identified by its smallest element, so results do not depend on the
 * order of joins.
 */
export class UnionFind {
  private readonly parents = new Map<string, string>();

  /** Merges the components that contain `a` and `b`. */
  join(a: string, b: string): void {
    const one = this.nameOf(a);
    const other = this.nameOf(b);
    if (one === other) return;
    if (one < other) this.parents.set(other, one);
    else this.parents.set(one, other);
  }

  /** Returns the component's representative. An element that was never joined represents itself. */
  nameOf(element: string): string {
    let root = element;
    for (let next = this.parents.get(root); next !== undefined; next = this.parents.get(root)) root = next;
    return root;
  }
}
