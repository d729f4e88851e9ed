maitred_room(health DEPS generated runtime)
