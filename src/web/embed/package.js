// What the package gives: the cluster without a view. The element is `lamplight/element`.

export { Cluster, EngineFault, protocols } from "./cluster.js";
// Only the class: importing `lamplight/element` is what defines the element.
export { LamplightCluster } from "./element.ts";
