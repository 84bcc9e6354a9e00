import CellUI
import ClusterSim
import Plots

/// Caches the hash ring's model and its picture between frames. Building the model visits every
/// token, and drawing the picture visits every dot.
final class RingCache {
  private struct Inputs: Equatable {
    let placement: ClusterPlacement
    let target: ClusterPlacement
    let before: ClusterPlacement?
    let replicas: Int
    let previewed: Settings.Ring?
  }

  /// Everything on which the dots and the labels of the ring depend.
  struct PictureInputs: Equatable {
    let arcs: [RingModel.Arc]
    let marks: [RingMarks.Mark]
    let selected: NodeID?
    let names: [String]
    let walk: [RingModel.Stop]
    let start: Double?
    let bands: [RingCircle.Band]
    let radius: Double
    let size: Size
    let palette: Palette
  }

  private var model: (inputs: Inputs, value: RingModel)?
  private var picture: (inputs: PictureInputs, canvas: Canvas)?

  /// Fills the canvas with the ring's picture. `draw` runs only if the inputs have changed.
  func draw(_ inputs: PictureInputs, _ canvas: inout Canvas, _ draw: (inout Canvas) -> Void) {
    if picture?.inputs != inputs {
      var own = Canvas(width: canvas.width, height: canvas.height, glyphs: canvas.glyphs)
      own.palette = canvas.palette
      draw(&own)
      picture = (inputs, own)
    }
    guard let own = picture?.canvas else { return }
    canvas.paste(own.grid)
    for region in own.regions { canvas.mark(region.frame, as: region.meaning) }
  }

  func model(_ scene: Scene) -> RingModel {
    let simulation = scene.simulation
    // Don't cache the diagram's model if the keys are sharded. The cache would go stale, because
    // leaders and replica groups can change while the placement stays the same. There are few
    // shards, so rebuilding the model is cheap.
    guard scene.settings.storage.engine == .leaderless else {
      return RingModel(simulation, leaders: scene.leaders.groupLeaders)
    }
    let inputs = Inputs(
      placement: simulation.placement, target: simulation.targetPlacement,
      before: RingModel.rebalance(simulation)?.before, replicas: scene.settings.storage.n,
      previewed: scene.ringPreview == nil ? nil : scene.previewedSettings.ring)
    if let model, model.inputs == inputs { return model.value }
    let value =
      inputs.previewed == nil
      ? RingModel(simulation) : RingModel(simulation.keySpace(with: scene.previewedSettings))
    model = (inputs, value)
    return value
  }
}

extension Scene {
  /// The value of a ring's dial that the picture shows instead of the cluster's own.
  var ringPreview: Dial.Value? { state.focus == .ring && !hidesFigures ? dial?.previewed : nil }
}
